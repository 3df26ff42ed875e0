import type { Message } from '../../shared/i18n/message.ts';
import type { en } from './en.ts';
import { storeTexts } from './store-texts.ts';

const RESTORE = '如需找回，请停止 Vivarium，再从备份恢复该文件。';

export const zh: Record<keyof typeof en, Message> = {
  title: ({ n }) => `数据目录中有 ${n} 个文件无法完整读取`,
  dismiss: '知道了',
  found: ({ is, time }) => `${is}（发现于 ${time}）。`,
  advice: ({ lost, fix }) => `${lost}${fix}`,
  'is.damaged': '已损坏',
  'is.cut': '不完整',
  'is.missing': '已丢失',
  'is.newer': '由更新版本的 Vivarium 写入，当前版本无法读取',
  'is.unreadable': '无法读取',
  'fix.newer': '请使用更新的版本。',
  'fix.unreadable': '请检查它的所有者和权限，或将它移走。',
  ...storeTexts({
    accounts: {
      lost: '所有人都无法用密码登录。',
      fix: '请从备份恢复；或将它移走，再用“vivarium account add”重新创建账号。',
    },
    tokens: {
      lost: '所有 API 令牌都无法使用。',
      fix: '请从备份恢复；或将它移走，再用“vivarium token add”创建新令牌。',
    },
    addedEnsembles: {
      lost: '在控制台中添加的集群不会显示。',
      fix: '请从备份恢复并重启 Vivarium，或重新添加这些集群。',
    },
    people: { lost: '此前登录过的用户的姓名和所属组已丢失。', fix: RESTORE },
    key: {
      lost: '依赖此密钥的内容已丢失：此前的会话别名，或对未完成任务的 znode 的访问权限。',
      fix: RESTORE,
    },
    guard: {
      lost: '所选的安全模式和受保护路径未知，因此写入已锁定。',
      fix: '请从备份恢复并重启 Vivarium，或解锁后重新设置这两项。',
    },
    ensemble: { lost: 'Vivarium 无法识别此集群，其目录中的记录可能不会显示。', fix: RESTORE },
    alerts: { lost: '此前的告警消息已丢失，尚未解决的问题会再次告警。', fix: RESTORE },
    backupSchedule: { lost: '定时备份已停止。', fix: '请在“备份”页重新设置定时备份。' },
    mutes: { lost: '其中的静默或维护窗口不再生效，相应的告警会照常发送。', fix: RESTORE },
    events: { lost: '此前的事件已部分或全部丢失。', fix: RESTORE },
    metrics: { lost: '其中的历史指标已丢失。', fix: RESTORE },
    job: {
      lost: '该任务不会显示，也无法继续。',
      fix: '请从备份恢复该文件并重启 Vivarium，或删除该任务的目录。',
    },
    results: { lost: '该任务的结果已部分或全部丢失。', fix: '请重新运行任务，或删除该文件。' },
    plan: { lost: '该计划无法执行或继续。', fix: '请重新预览任务，并删除该文件。' },
    export: { lost: '导出文件不完整，无法下载。', fix: '请重新导出。' },
    undo: {
      lost: '只能撤销一部分：仅执行记录完整的步骤。',
      fix: '如需撤销，请保留该文件。其余 znode 请从历史记录或导出文件恢复。',
    },
    upload: { lost: '此上传文件无法导入。', fix: '请删除它并重新上传。' },
    history: {
      lost: '依赖它的历史状态无法打开。',
      fix: '记录仍在继续。如果历史记录已重新开始，旧文件保存在 history/unreadable 中。',
    },
    activity: {
      lost: '其中的写入不会出现在活动列表中，除非历史记录中仍有保存。',
      fix: '无需处理：索引会根据历史记录重建。',
    },
    audit: {
      lost: '审计日志中有记录被改动或丢失，因此无法通过完整性校验。',
      fix: '请从备份恢复，并查明改动的来源。',
    },
    labels: { lost: '集群改名之前的审计记录可能不会显示。', fix: RESTORE },
    auditEnd: {
      lost: '完整性校验无法判断本次启动前最新的审计记录是否丢失。',
      fix: '请将审计日志与备份对比。',
    },
    other: { lost: '其内容不会被使用。', fix: '请从备份恢复，或将它移走。' },
  }),
};
