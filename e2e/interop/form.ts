/** Whether the suites run in their long form, which `npm run test:interop -- --release` asks for. */
export const isRelease: boolean = process.env.VIVARIUM_RELEASE === '1';
