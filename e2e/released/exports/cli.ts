// Lists every export of @vivarium/cli up to 48787fe. Removing one from the package fails the type check.
export { runCommandLine } from '@vivarium/cli';
