<server><adminObject jndiName="lp/Orders"><properties.backstop maximumSessions="5"/></adminObject></server>
