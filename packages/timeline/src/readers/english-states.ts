import type { StateWords } from './state-words.ts';

export const enStates: StateWords = {
  serving: {
    label: 'Serving',
    are: ['is serving', 'are serving'],
    were: ['was serving', 'were serving'],
    became: ['resumed serving'],
  },
  behind: {
    label: 'Behind',
    are: ['is behind the leader', 'are behind the leader'],
    were: ['was behind the leader', 'were behind the leader'],
    became: ['fell behind the leader'],
  },
  notServing: {
    label: 'Not serving',
    are: ['is not serving', 'are not serving'],
    were: ['was not serving', 'were not serving'],
    became: ['stopped serving'],
  },
  standalone: {
    label: 'Standalone',
    are: ['is running standalone', 'are running standalone'],
    were: ['was running standalone', 'were running standalone'],
    became: ['came back in standalone mode'],
  },
  silent: {
    label: 'Not responding',
    are: ['is not responding', 'are not responding'],
    were: ['did not respond'],
    became: ['stopped responding'],
  },
  paused: {
    label: 'Paused',
    are: ['is paused', 'are paused'],
    were: ['was paused', 'were paused'],
    became: ['was paused', 'were paused'],
  },
  down: {
    label: 'Down',
    are: ['is down', 'are down'],
    were: ['was down', 'were down'],
    became: ['went down'],
  },
  unreachable: {
    label: 'Not reachable from here',
    are: ['is not reachable from here', 'are not reachable from here'],
    were: ['was not reachable from here', 'were not reachable from here'],
    became: ['could not be reached from here'],
  },
  unknown: {
    label: 'Status unknown',
    are: ['has an unknown status', 'have an unknown status'],
    were: ['had an unknown status'],
    became: ['could no longer be monitored'],
  },
};
