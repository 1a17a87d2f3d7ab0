import type { CauseDefinition } from '../../define-cause.ts'
import { clearHaError, clearHaErrorAndStop, removeGuest, updateNodes } from '../../repairs/index.ts'

/** Requests that HA refuses or prevents. */
export const ha: readonly CauseDefinition[] = [
  {
    id: 'guest-still-referenced',
    match: [/used in HA resources and purge|There is a replication job '[^']+' for guest/, /\d - used in HA resources/],
    en: [
      'HA or replication still uses the guest',
      'The guest cannot be removed while a job refers to it.',
      'Remove the guest together with its jobs (purge).',
    ],
    zh: ['HA 或复制仍在使用该客户机', '仍有作业引用该客户机，因此无法删除。', '请连同其作业一起删除客户机（清除）。'],
    repairs: [removeGuest],
    examples: [
      'unable to remove VM 210 - used in HA resources and purge parameter not set.',
      "There is a replication job '210-0' for guest '210' - Please remove that first.",
    ],
  },
  {
    id: 'ha-error-state',
    match: [
      /service '\w+:\d+' in error state|service \w+:\d+ is in an error state/,
      /in error state, must be disabled/,
    ],
    en: [
      'the guest is in HA’s error state',
      'HA could not start or stop it, and accepts no requests for it.',
      'Fix the cause of the earlier failure, then clear the error by disabling the HA resource. That also stops the guest.',
    ],
    zh: [
      '客户机处于 HA 错误状态',
      'HA 无法启动或停止该客户机，且不再接受相关请求。',
      '请先解决此前失败的原因，再通过禁用 HA 资源清除错误。这也会停止该客户机。',
    ],
    repairs: [clearHaError, clearHaErrorAndStop],
    examples: [
      "service 'vm:210' in error state, must be disabled and fixed first",
      'service vm:210 is in an error state and needs manual intervention.',
    ],
  },
  {
    id: 'ha-prevents-operation',
    match: /Cannot suspend HA managed|that is configured for HA|Not applicable for HA resources/,
    en: [
      'this does not work for an HA guest',
      'HA controls the guest’s state.',
      'Remove the guest from HA for this operation.',
    ],
    zh: ['此操作不适用于 HA 客户机', '客户机的状态由 HA 控制。', '请在操作期间将其移出 HA。'],
    manual: 'request',
    examples: [
      'Cannot suspend HA managed VM to disk',
      'cannot remote-migrate CT that is configured for HA',
      'Not applicable for HA resources.',
    ],
  },
  {
    id: 'ha-groups-replaced',
    match: /ha groups have been migrated to rules/,
    en: [
      'HA groups were replaced by rules',
      'PVE 9 has no HA groups.',
      'Use a node affinity rule, and update the tool that sends the request.',
    ],
    zh: ['HA 组已被规则取代', 'PVE 9 没有 HA 组。', '请使用节点亲和性规则，并更新发送请求的工具。'],
    manual: 'request',
    examples: ["invalid parameter 'group': ha groups have been migrated to rules"],
  },
  {
    id: 'ha-rules-not-ready',
    match: /ha groups have not been migrated yet/,
    en: [
      'HA rules are not available yet',
      'The groups are converted when all nodes run PVE 9.',
      'Upgrade all nodes, and bring them online and out of maintenance.',
    ],
    zh: ['HA 规则尚不可用', '所有节点运行 PVE 9 后才会转换 HA 组。', '请升级所有节点，使其在线并退出维护。'],
    repairs: [updateNodes],
    examples: ['cannot create ha rule: ha groups have not been migrated yet'],
  },
  {
    id: 'ha-resource-missing',
    match: /not HA managed|no such resource '|cannot use unmanaged resource/,
    en: [
      'the guest is not managed by HA',
      'The request needs an HA resource.',
      'Add the guest to HA first, or leave out this step.',
    ],
    zh: ['客户机未由 HA 管理', '该请求需要 HA 资源。', '请先将其加入 HA，或跳过此步骤。'],
    manual: 'request',
    examples: [
      "cannot delete service 'vm:210', not HA managed!",
      "no such resource 'vm:210'",
      'cannot use unmanaged resource(s) vm:210.',
    ],
  },
]
