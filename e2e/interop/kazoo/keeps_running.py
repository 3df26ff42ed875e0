"""A client that stays up while its ensemble is replaced: writes, loses its session, and writes in the next one."""

import logging
import sys
import time

from kazoo.client import KazooClient
from kazoo.retry import KazooRetry

logging.disable(logging.CRITICAL)
client = KazooClient(sys.argv[1], timeout=20, connection_retry=KazooRetry(max_tries=-1, max_delay=0.5))
client.start(60)
first = client.client_id[0]
client.create('/app/owner', b'kazoo', ephemeral=True)
print('connected', flush=True)

sys.stdin.readline()
client.set('/app/owner', b'late')
print('seen %d' % client.last_zxid, flush=True)

sys.stdin.readline()
for _ in range(1200):
    if client.connected and (client.client_id or [first])[0] != first:
        print('created %s' % client.create('/app/queue/job-', sequence=True), flush=True)
        break
    time.sleep(0.1)
client.stop()
