// Lists every export of @vivarium/cli up to 0dbebb1. Removing one from the package fails the type check.
export { runCommandLine } from '@vivarium/cli';
