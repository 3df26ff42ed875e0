import { type LogLine, type LogTime, timeIn } from './log-line.ts';

/** One message of a server with its stack trace. */
export interface LogEntry {
  readonly time: LogTime | null;
  /** The first line, with the time, level and thread that the layout prints. */
  readonly head: string;
  /** The lines that name an exception, outermost first. */
  readonly exceptions: string[];
  /** The lines of the stack trace that start with "at". */
  readonly frames: string[];
}

const EXCEPTIONS_MAX = 10;
const FRAMES_MAX = 100;
/** A time that starts later in the line belongs to the message. */
const TIME_WITHIN = 120;
/** Apache prints its EndOfStreamException without the package. */
const EXCEPTION = /^(?:[\w$]+\.)+[\w$]*(?:Exception|Error)[\w$]*(?::|$)|^EndOfStreamException:/;
const CAUSE = /^(?:Caused by|Suppressed): /;
const FRAME = /^at [\w$./@<>-]+\(/;
/** Further lines of a message. Those that start with a comma are the fields of a transaction, and can hold data. */
const IGNORED = /^(?:$|,|\.\.\. \d+ |No GCs detected|GC pool )/;

/** Groups the lines of one server into entries. It assumes no layout: a line starts an entry unless it continues one. */
export class EntrySplitter {
  #open: LogEntry | null = null;

  /** Time of the entry that has not ended yet. */
  get openTime(): LogTime | null {
    return this.#open?.time ?? null;
  }

  /** Adds a line, and returns the entry that it ends. */
  add({ text, time }: LogLine): LogEntry | null {
    const open = this.#open;
    if (IGNORED.test(text)) return null;
    if (FRAME.test(text)) {
      if (open !== null && open.frames.length < FRAMES_MAX) open.frames.push(text);
      return null;
    }
    const isCause = CAUSE.test(text);
    const isException = isCause || EXCEPTION.test(text);
    if (open !== null && (isCause || (isException && open.exceptions.length === 0))) {
      if (open.exceptions.length < EXCEPTIONS_MAX) open.exceptions.push(text);
      return null;
    }
    this.#open = {
      // Prefer the time of the prefix, because Apache's layouts print no zone.
      time: time ?? (isException ? null : timeIn(text.slice(0, TIME_WITHIN))),
      head: text,
      exceptions: isException ? [text] : [],
      frames: [],
    };
    return open;
  }

  /** Returns the last entry. Call it when no more lines of that entry can follow. */
  flush(): LogEntry | null {
    const open = this.#open;
    this.#open = null;
    return open;
  }
}
