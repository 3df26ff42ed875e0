/** Whether the server shows the files of stopped members (`vivarium open`), so that nothing is live or writable. */
export const isFiles: boolean = globalThis.document?.documentElement.dataset.source === 'files';
