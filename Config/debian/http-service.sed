# Turns service.in into the template for an HTTP service, with the placeholders @NAME@ and @PORT@.
s/@DESCRIPTION@/@NAME@ worker %i/
s/@VARIABLES@/ ADMIN_HOST=127.0.0.%i ADMIN_PORT=@PORT@/

/^PartOf=/a\
ConditionPathExists=/etc/order-events/@NAME@-worker.yaml

/^After=/a\
# In a shutdown, the order service accepts orders until the running jobs have finished.\
After=order-events-order-service.service

/^ExecStart=/c\
# The second word is the name under which the program runs, and so the name of the service.\
ExecStart=@/usr/bin/webhooks-worker @NAME@-worker

/^EnvironmentFile=-/c\
# The variables of all programs, without ENDPOINT_*, which would send personal data to the webhook's URL.\
ExecStartPre=+/bin/sh -c 'grep -asv "^[[:space:]]*ENDPOINT_" /etc/order-events/environment | cat >/run/%N.env'\
ExecStopPost=-+/bin/rm -f /run/%N.env\
EnvironmentFile=-/run/%N.env

/^# worker.drain/d
/^TimeoutStopSec=/c\
# The default worker.drain for the longest endpoint.timeout, and 10 s to close the connections.\
TimeoutStopSec=920
