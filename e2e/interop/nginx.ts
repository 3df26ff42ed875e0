import type { ChildProcess } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { spawnGroup } from '../harness/index.ts';

/** Starts nginx with these `server` blocks, and with all its files in `folder`. */
export function startNginx(folder: string, servers: string): ChildProcess {
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi']
    .map((name) => `${name}_temp_path ${folder}/${name};`)
    .join(' ');
  const file = join(folder, 'nginx.conf');
  writeFileSync(
    file,
    `daemon off; pid ${folder}/nginx.pid; events {} http { access_log off; ${temporary} ${servers} }`,
  );
  return spawnGroup('/usr/sbin/nginx', ['-p', folder, '-c', file, '-e', 'stderr']);
}
