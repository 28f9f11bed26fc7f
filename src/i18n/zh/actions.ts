/** Chinese texts of each kind of action. */
import type { actions as english } from '../en/actions.ts';

export const actions: typeof english = {
  stop: {
    label: ({ who }) => [`停止 ${who}`, who],
    done: ({ who }) => `${who} 已停止`,
    branch: ({ who }) => `${who} 停止`,
    leftOut: ({ who }) => `${who} 未停止`,
  },
  start: {
    label: ({ who }) => [`启动 ${who}`, who],
    done: ({ who }) => `${who} 已启动`,
    branch: ({ who }) => `${who} 启动`,
    leftOut: ({ who }) => `${who} 未启动`,
  },
  pause: {
    label: ({ who }) => [`暂停 ${who}`, who],
    done: ({ who }) => `${who} 已暂停`,
    branch: ({ who }) => `${who} 暂停`,
    leftOut: ({ who }) => `${who} 未暂停`,
  },
  resume: {
    label: ({ who }) => [`恢复 ${who}`, who],
    pending: ({ who }) => `继续运行 ${who}`,
    done: ({ who }) => `${who} 已继续运行`,
    branch: ({ who }) => `${who} 继续运行`,
    leftOut: ({ who }) => `${who} 未继续运行`,
  },
  timeout: {
    label: ({ names, who }) => (names.length === 1 ? [`${who} 超时`, who] : ['超时']),
    pending: ({ names }) => `${names.join('、')} 的选举超时`,
    done: ({ names, who }) => (names.length === 1 ? `${who} 选举超时` : `${names.length} 个成员同时选举超时`),
    branch: ({ names }) => `${names.join(', ')} 超时`,
    leftOut: ({ names }) => `${names.join(', ')} 未超时`,
  },
  cut: {
    label: ({ link }) => (link === '' ? ['切断'] : [`切断 ${link}`, '切断']),
    pending: () => '切断链路',
    done: ({ names, link, variant }) => (link === '' ? '已切断链路' : `已切断 ${names.join(variant === 'oneWay' ? ' → ' : ' – ')}`),
    branch: ({ link }) => (link === '' ? '断开链路' : `断开 ${link}`),
    leftOut: ({ link }) => (link === '' ? '未断开链路' : `未断开 ${link}`),
  },
  isolate: {
    label: () => ['切断'],
    pending: ({ who }) => `隔离 ${who}`,
    done: ({ who }) => `${who} 已被隔离`,
    branch: ({ who }) => `隔离 ${who}`,
    leftOut: ({ who }) => `未隔离 ${who}`,
  },
  split: {
    label: () => ['分区'],
    done: () => '网络已分区',
    branch: () => '一分为二',
    leftOut: () => '未分开',
  },
  heal: {
    label: ({ variant }) => (variant === 'split' ? ['修复分区', '修复'] : ['修复']),
    done({ names, link, variant }) {
      if (variant === 'split') return '分区已修复';
      return link === '' ? '已修复链路' : `已修复 ${names.join(' – ')}`;
    },
    branch: ({ link }) => (link === '' ? '恢复链路' : `恢复 ${link}`),
    leftOut: ({ link }) => (link === '' ? '未恢复链路' : `未恢复 ${link}`),
  },
  slow: {
    label: () => ['更改延迟'],
    done({ names, link, variant }) {
      if (link === '') return variant === 'reset' ? '链路恢复原速' : '已减慢链路';
      return variant === 'reset' ? `${names.join(' – ')} 恢复原速` : `已减慢 ${names.join(' – ')}`;
    },
    branch: ({ link }) => (link === '' ? '更改延迟' : `更改 ${link} 的延迟`),
    leftOut: ({ link }) => (link === '' ? '未更改延迟' : `未更改 ${link} 的延迟`),
  },
  call: {
    label: ({ text }) => [text],
    done: ({ text }) => text,
    leftOut: ({ text }) => `没有 ${text}`,
  },
};
