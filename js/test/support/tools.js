// The tests run in a project outside the checkout, which has installed only the packed file. Tools come from the checkout.

import { mkdtempSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

export const checkout = process.env.RAFTARIUM_CHECKOUT;
if (!checkout) throw new Error('run the tests with `cargo xtask npm --test`');

export const project = fileURLToPath(new URL('../..', import.meta.url));

export const requireTool = createRequire(path.join(checkout, 'js/package.json'));

/** Creates a folder that is deleted with the project. */
export const newFolder = () => mkdtempSync(path.join(project, 'scratch-'));

/** Options for a test in real time. The limit only ends one that hangs. */
export const PATIENT = { timeout: 300_000 };
