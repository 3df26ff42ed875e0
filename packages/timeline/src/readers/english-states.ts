import type { StateWords } from './state-words.ts';

export const enStates: StateWords = {
  serving: { label: 'Serving', are: ['serves', 'serve'], were: ['served'], became: ['served again'] },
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
    are: ['runs standalone', 'run standalone'],
    were: ['ran standalone'],
    became: ['came back standalone'],
  },
  silent: {
    label: 'No answer',
    are: ['does not answer', 'do not answer'],
    were: ['did not answer'],
    became: ['stopped answering'],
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
    label: 'Not observed',
    are: ['is not observed', 'are not observed'],
    were: ['was not observed', 'were not observed'],
    became: ['went out of sight'],
  },
};
