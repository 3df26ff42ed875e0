import { hostname } from 'node:os';
import { freePort } from '../../harness/index.ts';
import { until } from '../../harness/until.ts';
import { type Driver, fromFix } from '../driver.ts';

const VERSION = '3.3.7';

export const dubbo: Driver = {
  kind: 'dubbo',
  name: `Dubbo ${VERSION}`,
  outage: 'the provider is replaced by another version',
  async start(site) {
    const artifacts = [
      `org.apache.dubbo:dubbo:${VERSION}`,
      'org.apache.curator:curator-x-discovery:5.7.1',
      'org.slf4j:slf4j-simple:1.7.36',
    ];
    await site.installJava(`dubbo-${VERSION}`, artifacts, 'shop/DubboApp.java');
    // Dubbo refuses the address 127.0.0.1, but accepts a name for it.
    const hosts = site.write('hosts', `127.0.0.1 app-host localhost ${hostname()}\n`);
    const flags = [
      `-Djdk.net.hosts.file=${hosts}`,
      '-DDUBBO_IP_TO_BIND=app-host',
      '-DDUBBO_IP_TO_REGISTRY=app-host',
      '-Ddubbo.application.logger=slf4j',
      '-Ddubbo.service.shutdown.wait=500',
    ];
    const start = async (role: string, version: string) => {
      const args = ['shop.DubboApp', role, site.connectString, version, `${await freePort()}`];
      site.start(`${role}-${version}`, 'java', site.java([], ...flags, ...args));
    };
    await start('provider', '1.0.0');
    await start('consumer', '1.0.0');
    const calls = () => site.log('consumer-1.0.0').match(/^CALL .*/gm) ?? [];
    return {
      async works() {
        const { length } = calls();
        return (await until('the consumer calls', () => calls()[length])) === 'CALL ok';
      },
      async breakIt() {
        await start('provider', '2.0.0');
        await site.stop('provider-1.0.0', 'SIGTERM');
        return { rule: 'application-no-provider', names: ['Orders', '1.0.0', '2.0.0'] };
      },
      async follow(finding) {
        const version = fromFix(finding, /a provider of \D*(\d+\.\d+\.\d+)/);
        await start('provider', version);
        return `started a provider of ${version}`;
      },
    };
  },
};
