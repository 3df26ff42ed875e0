/** Logs an event for operators, such as a sign-in. Each entry of `facts` becomes a field of the JSON log line. */
export type EventLogger = (event: string, facts: Readonly<Record<string, unknown>>) => void;
