import { randomBytes } from 'node:crypto';
import type { Fault } from '@vivarium/contract';
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { FaultError } from '../../base/faults.ts';
import { contentPolicy } from './policy.ts';

interface PageTexts {
  readonly title: string;
  readonly message: string;
  readonly next: string;
}

/** Delay before the error page reloads itself when the server was too busy, s. */
const AGAIN_S = 5;

/** Chinese texts of the error pages, for visitors who have no session and so cannot load the translated web app. */
const CHINESE = new Map<string, PageTexts>([
  [
    'NO_SESSION',
    {
      title: '没有会话',
      message: '此浏览器尚未登录 Vivarium。',
      next: '打开 <code>vivarium up</code> 在终端或容器日志（<code>docker logs</code>）中打印的地址。地址只能使用一次，12 小时内有效。如果刚才打开的就是它，那里会显示新地址。',
    },
  ],
  [
    'BAD_HOST',
    {
      title: '主机名不对',
      message: '请求中的主机名不属于此服务器，因此没有显示任何内容。',
      next: '请使用 <code>vivarium up</code> 打印的地址：127.0.0.1 或 localhost，并带上端口。',
    },
  ],
  [
    'OTHER_HOST',
    {
      title: '请使用另一个地址',
      message: '此服务器的地址是 <a href="{about}">{about}</a>，而请求中是另一个主机名。',
      next: '如果你打开的就是该地址，说明前面的代理没有转发主机名。nginx 需要 <code>proxy_set_header Host $http_host;</code>，Apache 需要 <code>ProxyPreserveHost On</code>。',
    },
  ],
  [
    'OTHER_ORIGIN',
    {
      title: '请使用另一个地址',
      message: '此服务器的地址是 <a href="{about}">{about}</a>，而浏览器使用了另一种协议。',
      next: '请在该地址登录。如果该地址有误，请修改 <code>publicUrl</code> 或 <code>VIVARIUM_SERVER_PUBLIC_URL</code>。',
    },
  ],
  ['BAD_ORIGIN', { title: '来自其他页面', message: '请求来自其他页面。', next: '请直接在地址栏中打开。' }],
  [
    'NOT_FOUND',
    { title: '此处没有内容', message: '此地址没有内容。', next: '<a href="{path}">打开 Vivarium</a>' },
  ],
  ['SLOW_DOWN', { title: '请求过于频繁', message: '此处的请求过于频繁。', next: '请稍等几秒再试。' }],
  [
    'OPERATIONTIMEOUT',
    { title: 'Vivarium 正忙', message: '服务器没有及时响应。', next: `${AGAIN_S} 秒后自动重新加载。` },
  ],
]);
const ENGLISH = new Map<string, PageTexts>([
  [
    'NO_SESSION',
    {
      title: 'No session',
      message: 'This browser is not signed in to Vivarium.',
      next: 'Open the link that <code>vivarium up</code> printed in its terminal or container log (<code>docker logs</code>). The link works once and expires after 12 hours. If you just opened it, a new one has been printed there.',
    },
  ],
  [
    'BAD_HOST',
    {
      title: 'Unknown host name',
      message: 'This server does not accept the host name in the request.',
      next: 'Use the address that <code>vivarium up</code> printed: 127.0.0.1 or localhost, with the port.',
    },
  ],
  [
    'OTHER_HOST',
    {
      title: 'Use another address',
      message: 'This server is at <a href="{about}">{about}</a>, but the request uses a different host name.',
      next: 'If you opened that address, a proxy is not forwarding the Host header. Set <code>proxy_set_header Host $http_host;</code> in nginx or <code>ProxyPreserveHost On</code> in Apache.',
    },
  ],
  [
    'OTHER_ORIGIN',
    {
      title: 'Use another address',
      message:
        'This server is at <a href="{about}">{about}</a>, but your browser is using a different protocol.',
      next: 'Sign in at that address. If it is wrong, correct <code>publicUrl</code> or <code>VIVARIUM_SERVER_PUBLIC_URL</code>.',
    },
  ],
  [
    'OPERATIONTIMEOUT',
    {
      title: 'Vivarium is busy',
      message: 'The server did not respond in time.',
      next: `This page will reload in ${AGAIN_S} seconds.`,
    },
  ],
  [
    'NOT_FOUND',
    {
      title: 'Page not found',
      message: 'Nothing was found at this URL.',
      next: '<a href="{path}">Open Vivarium</a>',
    },
  ],
]);

const STYLE = `:root{color-scheme:light dark;background:light-dark(#edf1ef,#0b1312);color:light-dark(#16211e,#e3ede9);
font:15px/24px "Instrument Sans","PingFang SC","Microsoft YaHei","Noto Sans CJK SC","WenQuanYi Micro Hei",system-ui,sans-serif}
body{display:grid;min-height:100vh;margin:0;place-items:center}
main{position:relative;box-sizing:border-box;width:min(520px,calc(100vw - 32px));padding:28px 32px 26px;
border:1px solid light-dark(#cbd6d1,#263732);border-radius:2px;background:light-dark(#fafcfb,#111c1a)}
main::before,main::after{content:"";position:absolute;border:solid light-dark(#2f8f78,#5cc9ac)}
main::before{top:-1px;left:-1px;width:26px;height:26px;border-width:2px 0 0 2px}
main::after{right:-1px;bottom:-1px;width:12px;height:12px;border-width:0 2px 2px 0;opacity:.55}
header{display:flex;align-items:center;gap:10px;font-weight:600}
svg{width:24px;height:24px;fill:none;stroke:light-dark(#2f8f78,#5cc9ac);stroke-width:1.5}
h1{margin:20px 0 4px;font-size:22px;line-height:28px}
p{margin:0 0 10px;color:light-dark(#43524d,#a9bbb4);overflow-wrap:anywhere}
p.code{margin:14px 0 0;font-size:12px;color:light-dark(#5c6c66,#8a9d95)}
code{font-family:ui-monospace,monospace;font-size:13px;color:light-dark(#16211e,#e3ede9)}
a{color:light-dark(#0b6b57,#5cc9ac)}
a:focus-visible{outline:2px solid;outline-offset:2px}`;

const LOGO =
  '<svg viewBox="0 0 20 20" aria-hidden="true"><path d="M3.5 2.5h13v11l-3 4h-10z"/><path d="M3.5 12.5h13"/></svg>';

/** Whether a refusal is shown as a page: for a browser's navigation, or its form that used the wrong protocol. */
export function isVisit({ method, url, headers }: FastifyRequest, { code }: Fault): boolean {
  return (
    (method === 'GET' || code === 'OTHER_ORIGIN') &&
    !url.startsWith('/api/') &&
    headers.accept?.includes('text/html') === true
  );
}

/** Sends an error as an HTML page, in the browser's preferred language. The page contains no text from the request. */
export function showRefusal(
  request: FastifyRequest,
  reply: FastifyReply,
  { status, fault }: FaultError,
  basePath = '/',
): FastifyReply {
  const nonce = randomBytes(16).toString('base64');
  const isChinese = /^\s*zh\b/i.test(request.headers['accept-language'] ?? '');
  if (fault.code === 'OPERATIONTIMEOUT') reply.header('refresh', AGAIN_S);
  return reply
    .code(status)
    .type('text/html; charset=utf-8')
    .header('cache-control', 'no-store')
    .header('content-security-policy', contentPolicy(nonce))
    .send(documentOf(fault, isChinese, nonce, basePath));
}

function documentOf(fault: Fault, isChinese: boolean, nonce: string, basePath: string): string {
  const { title, ...words } = (isChinese ? CHINESE : ENGLISH).get(fault.code) ?? wordsOf(fault);
  const filled = (text: string): string =>
    text.replaceAll('{path}', () => basePath).replaceAll('{about}', () => inert(fault.about ?? ''));
  const [says, next] = [filled(words.message), filled(words.next)];
  return `<!doctype html><html lang="${isChinese ? 'zh-CN' : 'en'}"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1"><title>${title} · Vivarium</title>
<style nonce="${nonce}">${STYLE}</style></head>
<body><main><header>${LOGO}Vivarium</header><h1>${title}</h1><p>${says}</p><p>${next}</p>
<p class="code"><code>${inert(fault.code)}</code></p></main></body></html>`;
}

/** Builds the error page's text from the API's own message. Used for errors that have no page-specific text. */
function wordsOf({ meaning, next }: Fault): PageTexts {
  return { title: 'Vivarium', message: inert(meaning), next: inert(next) };
}

/** Escapes a text for HTML. */
function inert(text: string): string {
  return text.replace(/[<>&"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
}
