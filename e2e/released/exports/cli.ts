// Lists every export of @vivarium/cli up to 7c90ea3. Removing one from the package fails the type check.
export { parseUpArguments, runCommandLine } from '@vivarium/cli';
