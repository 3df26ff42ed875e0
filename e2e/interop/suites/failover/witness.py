"""Polls each member with srvr and writes through each with kazoo. It shares no code with Vivarium.

Reads lines of "SID HOST PORT" that say where a member is. Prints one JSON line for each answer and acknowledged write.
With the argument "idle", it only polls.
"""

import json
import logging
import os
import re
import socket
import sys
import threading
import time

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException
from kazoo.retry import KazooRetry

POLL_PAUSE = 0.25
WRITE_PAUSE = 0.4
TIMEOUT = 3

logging.disable(logging.CRITICAL)
addresses = {}
clients = {}


def report(**facts):
    os.write(1, (json.dumps({'atMs': round(time.time() * 1000), **facts}) + '\n').encode())


def ask(address):
    try:
        with socket.create_connection(address, TIMEOUT) as connection:
            connection.sendall(b'srvr')
            text = connection.makefile().read()
    except OSError:
        return {'answer': 'none'}
    mode, zxid = re.search(r'^Mode: (\S+)', text, re.M), re.search(r'^Zxid: (\S+)', text, re.M)
    if mode and zxid:
        return {'answer': mode[1], 'epoch': int(zxid[1], 16) >> 32}
    return {'answer': 'not serving' if 'not currently serving' in text else 'none'}


def poll(sid):
    while True:
        report(sid=sid, **ask(addresses[sid]))
        time.sleep(POLL_PAUSE)


def write(client):
    client.start_async()
    while True:
        try:
            if client.connected:
                report(wroteIn=client.set('/', b'').mzxid >> 32)
                time.sleep(WRITE_PAUSE)
        except KazooException:
            pass  # The missing acknowledgement is the measurement.
        time.sleep(0.05)


for line in sys.stdin:
    sid, host, port = line.split()
    sid = int(sid)
    addresses[sid] = (host, int(port))
    if sid in clients:
        clients[sid].set_hosts(f'{host}:{port}')
        continue
    retry = KazooRetry(max_tries=-1, delay=0.2, backoff=1, max_delay=0.2)
    clients[sid] = KazooClient(f'{host}:{port}', timeout=4, connection_retry=retry)
    threading.Thread(target=poll, args=[sid], daemon=True).start()
    if 'idle' not in sys.argv:
        threading.Thread(target=write, args=[clients[sid]], daemon=True).start()
