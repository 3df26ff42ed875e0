// Lists every export of @vivarium/cli up to d2817af. Removing one from the package fails the type check.
export { parseUpArguments, runCommandLine } from '@vivarium/cli';
