import sys

from django.core.wsgi import get_wsgi_application

application = get_wsgi_application()

# job_runs.py waits for this line from each process of gunicorn.
print("job loaded", file=sys.stderr, flush=True)
