import { expect, it } from 'vitest';
import { isProdTag } from '../src/index.ts';

it.each([
  ...['PROD', ' prod ', 'production', 'prd', 'PRO', 'Prod-eu', 'eu_prod', 'prod2', 'euProd', 'PRODEU'],
  ...['PRDO', 'producton', 'ＰＲＯＤ', '"PROD"', 'prod-no-backup', '生产', '生产环境', '線上', '正式'],
])('locks writes with the tag %j', (tag) => {
  expect(isProdTag(tag)).toBe(true);
});

it.each([
  ...[null, '', 'DEV', 'STAGING', 'preprod', 'PreProd', 'pre-prod', 'eu_pre_prod', 'non-prod', 'NONPROD'],
  ...['pre-production', 'not prod', 'product', 'producer', 'pod-1', 'prom', '预生产', '非生产', '准生产'],
])('does not lock writes with the tag %j', (tag) => {
  expect(isProdTag(tag)).toBe(false);
});
