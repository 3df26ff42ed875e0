import type { StateWords } from './state-words.ts';

export const zhStates: StateWords = {
  serving: {
    label: '服务中',
    are: ['在提供服务', '均在提供服务'],
    were: ['在提供服务', '均在提供服务'],
    became: ['恢复服务'],
  },
  behind: {
    label: '落后',
    are: ['落后于 leader', '均落后于 leader'],
    were: ['落后于 leader', '均落后于 leader'],
    became: ['开始落后于 leader'],
  },
  notServing: {
    label: '未提供服务',
    are: ['未提供服务', '均未提供服务'],
    were: ['未提供服务', '均未提供服务'],
    became: ['停止服务'],
  },
  standalone: {
    label: '单机',
    are: ['以单机模式运行', '均以单机模式运行'],
    were: ['以单机模式运行', '均以单机模式运行'],
    became: ['以单机模式恢复服务'],
  },
  silent: { label: '无响应', are: ['无响应', '均无响应'], were: ['无响应'], became: ['停止响应'] },
  paused: { label: '已暂停', are: ['已暂停', '均已暂停'], were: ['已暂停', '均已暂停'], became: ['被暂停'] },
  down: { label: '已停止', are: ['已停止', '均已停止'], were: ['已停止', '均已停止'], became: ['停止运行'] },
  unreachable: {
    label: '无法从本机连接',
    are: ['无法从本机连接', '均无法从本机连接'],
    were: ['无法从本机连接', '均无法从本机连接'],
    became: ['无法从本机连接'],
  },
  unknown: {
    label: '状态未知',
    are: ['状态未知', '状态均未知'],
    were: ['状态未知', '状态均未知'],
    became: ['无法继续监控'],
  },
};
