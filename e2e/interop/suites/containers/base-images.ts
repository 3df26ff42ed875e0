import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { freshDirectory } from '../../../harness/index.ts';
import { requirePackages } from '../../debian-packages.ts';
import { type Engine, ROOT } from './engine.ts';

/**
 * Makes the image `debian`, which has no Node.js, and a stand-in for the Dockerfile's base image, unless they exist.
 * They come from the sources of apt and npm, so the suite needs no registry of images.
 */
export async function addBaseImages(engine: Engine): Promise<void> {
  const [base, major] = /(?<=^FROM )node:(\d+)\S*/m.exec(
    readFileSync(join(ROOT, 'apps/server/Dockerfile'), 'utf8'),
  )!;
  if ((await engine.run(`docker image exists ${base}`)).code === 0) return;
  await requirePackages({ mmdebstrap: '/usr/bin/mmdebstrap' });
  const path = `--change 'ENV PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'`;
  await engine.build(`cd '${freshDirectory('base-images')}'
    sources=$(ls /etc/apt/sources.list /etc/apt/sources.list.d/debian.sources 2>/dev/null || true)
    TMPDIR=/var/tmp mmdebstrap -q --variant=minbase --include=ca-certificates,libatomic1,libstdc++6 '' debian.tar $sources
    docker import -q ${path} debian.tar debian
    rm debian.tar
    npm install --global --prefix local --engine-strict=false node-linux-${process.arch}@${major} npm@11
    cp /etc/ssl/certs/ca-certificates.crt local/trusted.crt
    cat >Dockerfile <<END
FROM localhost/debian
COPY local /usr/local
RUN useradd -m -u 1000 node
ENV NODE_EXTRA_CA_CERTS=/usr/local/trusted.crt
END
    docker build -t docker.io/library/${base} .`);
}
