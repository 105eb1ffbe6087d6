<?xml version="1.0" encoding="UTF-8"?>
<topology.cluster:ServerCluster xmi:version="2.0" xmlns:xmi="http://www.omg.org/XMI" xmlns:topology.cluster="http://www.ibm.com/websphere/appserver/schemas/6.0/topology.cluster.xmi" xmi:id="ServerCluster_1" name="orders" preferLocal="true">
  <members xmi:id="ClusterMember_1" memberName="m1" weight="2" uniqueId="1" nodeName="nodeA"/>
  <members xmi:id="ClusterMember_2" memberName="m2" weight="2" uniqueId="2" nodeName="nodeB"/>
</topology.cluster:ServerCluster>
