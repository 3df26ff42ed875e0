import { describe, expect, it } from 'vitest';
import { proxyFor } from '../src/outgoing-fetch.ts';

describe('the proxy of a request', () => {
  const variables = { HTTPS_PROXY: 'secure:3128', http_proxy: 'http://plain:3128' };

  it.each([
    ['https://sso.example.com', '', 'http://secure:3128'],
    ['http://sso.example.com', '', 'http://plain:3128'],
    ['https://sso.example.com', 'other.com, Example.COM', null],
    ['https://sso.example.com', '.example.com', null],
    ['https://sso.example.com', '*.example.com', null],
    ['https://sso.example.com', 'example.com:443', null],
    ['https://sso.example.com', 'example.com:80,ample.com,', 'http://secure:3128'],
    ['https://sso.example.com', '*', null],
    ['https://10.2.3.4', 'example.com,10.0.0.0/8', null],
    ['https://11.2.3.4', 'example.com,10.0.0.0/8', 'http://secure:3128'],
    ['http://127.0.0.1:9093', '', null],
    ['http://[::1]:9093', '', null],
    ['http://localhost:9093', '', null],
  ])('to %s with NO_PROXY=%s is %s', (url, exceptions, proxy) => {
    expect(proxyFor(new URL(url), { ...variables, NO_PROXY: exceptions })).toBe(proxy);
  });
});
