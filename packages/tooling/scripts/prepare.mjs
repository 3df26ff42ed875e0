// npm runs this script when it installs Vivarium from a git URL, after it has installed the dependencies.
import { requireNode } from '../../../apps/cli/bin/node-version.js';
import { ensureBuilt } from './steps/build.mjs';

requireNode('building');
await ensureBuilt();
