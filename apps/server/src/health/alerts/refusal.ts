import { parseObject } from '@vivarium/base';

const ANSWER_CHARS_MAX = 200;
/** Shorter parts of a path are words such as `robot`, not tokens. */
const TOKEN_CHARS_MIN = 8;

/** The verdict in the JSON body of a chat's answer. */
export interface BodyVerdict {
  readonly code: string;
  readonly message: string;
  readonly isRefusal: boolean;
}

/**
 * Reads the verdict of a body such as `{"errcode":310000,"errmsg":"…"}` or `{"code":19002,"msg":"…"}`; null if it has
 * none. A chat accepts only with the code 0.
 */
export function bodyVerdict(text: string): BodyVerdict | null {
  const body = parseObject(text) ?? {};
  const code = [body.errcode, body.code, body.StatusCode].map(String).find((each) => /^-?\d+$/.test(each));
  const [message = ''] = [body.errmsg, body.msg, body.message, body.error].filter(
    (each) => typeof each === 'string',
  );
  return code === undefined ? null : { code, message, isRefusal: Number(code) !== 0 };
}

/** Returns a refusal in one short line. A service may quote the request, so the secret parts of it are removed. */
export function refusalText({ code, message }: BodyVerdict, address: URL, secret: string | null): string {
  const { pathname, search, searchParams, username, password } = address;
  const segments = pathname.split('/');
  const parts = [
    ...[pathname, username, password, secret ?? '', ...searchParams.values()],
    ...search.split(/[?&]/).map((pair) => pair.slice(pair.indexOf('=') + 1)),
    ...segments.filter(
      (each) => each.length >= TOKEN_CHARS_MIN || (search === '' && each === segments.at(-1)),
    ),
  ];
  const hidden = parts.flatMap((each) => [each, decoded(each)]).filter(({ length }) => length > 3);
  const safe = hidden
    .toSorted((a, b) => b.length - a.length)
    .reduce((all, each) => all.replaceAll(each, '…'), message);
  return `${code} ${safe}`
    .replace(/[\p{Cc}\s]+/gu, ' ')
    .trim()
    .slice(0, ANSWER_CHARS_MAX);
}

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch (error) {
    if (!(error instanceof URIError)) throw error;
    return part;
  }
}
