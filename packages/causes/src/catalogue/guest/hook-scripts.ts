import type { CauseDefinition } from '../../define-cause.ts'
import { allowHookScriptAndStart, retry, startWithoutSetting, startWithoutSnippet } from '../../repairs/index.ts'
import { hasNo, isBackOrUnused } from '../../settings.ts'

/** Scripts and snippets that the owner has added. */
export const hookScripts: readonly CauseDefinition[] = [
  {
    id: 'hook-script-missing',
    match: /script '(?<volume>[^':]+:[^']+)' does not exist/,
    isGone: isBackOrUnused('volume'),
    inWarnings: true,
    en: [
      'the hook script is missing',
      '{{volume}} was deleted, or is only on another node.',
      'Put the script back, or remove it from the guest.',
    ],
    zh: ['钩子脚本不存在', '{{volume}} 已被删除，或仅存在于其他节点上。', '请放回该脚本，或从客户机中移除。'],
    repairs: [startWithoutSetting('hookscript')],
    examples: ["hookscript error for 210 on pre-start: script 'local:snippets/h.sh' does not exist"],
  },
  {
    id: 'hook-script-not-executable',
    match: /script '(?<volume>[^']+)' is not executable/,
    inWarnings: true,
    en: [
      'the hook script is not executable',
      '{{volume}} lacks the permission to be executed.',
      'Make the script executable with chmod +x, or remove it from the settings.',
    ],
    zh: ['钩子脚本不可执行', '{{volume}} 没有执行权限。', '请用 chmod +x 添加执行权限，或从设置中移除该脚本。'],
    repairs: [allowHookScriptAndStart, startWithoutSetting('hookscript')],
    examples: ["hookscript error for 210 on pre-start: script 'local:snippets/h.sh' is not executable"],
  },
  {
    id: 'hook-script-failed',
    match: /hookscript error for \d+ on (?<phase>pre-\w+): (?!script '|storage ')/,
    isGone: hasNo(/^hookscript$/),
    overridesAll: true,
    inWarnings: true,
    en: [
      'the hook script has failed',
      'The guest’s hook script reported an error in the phase {{phase}}.',
      'Read the script’s output in the log and fix what it reports, or remove the script from the guest.',
    ],
    zh: [
      '钩子脚本执行失败',
      '客户机的钩子脚本在 {{phase}} 阶段报错。',
      '请查看日志中脚本的输出并修复其报告的问题，或从客户机中移除该脚本。',
    ],
    repairs: [startWithoutSetting('hookscript'), retry],
    examples: [
      "mount.nfs: access denied by server\nTASK ERROR: hookscript error for 210 on pre-start: command '/h.sh 210 pre-start' failed: exit code 32",
    ],
  },
  {
    id: 'backup-hook-failed',
    match:
      /command '(?<script>\/\S+) (?<phase>(?:job|backup|log)-(?:init|start|end|abort)|pre-stop|p\w+-restart) ?(?:[a-z]+ \d+)?' failed/,
    en: [
      'the backup’s hook script has failed',
      '{{script}} reported an error in the phase {{phase}}.',
      'Fix the script, or remove it from the job or /etc/vzdump.conf. The script must accept phases that it does not know.',
    ],
    zh: [
      '备份的钩子脚本执行失败',
      '{{script}} 在 {{phase}} 阶段报错。',
      '请修复脚本，或从作业或 /etc/vzdump.conf 中移除。脚本必须能接受未知的阶段。',
    ],
    manual: 'shell',
    examples: ["TASK ERROR: command '/root/h.sh job-init' failed: exit code 1"],
  },
  {
    id: 'snippet-missing',
    match: /volume '(?<volume>[^':]+:snippets\/[^']+)' does not exist/,
    isGone: isBackOrUnused('volume'),
    en: [
      'a cloud-init snippet is missing',
      '{{volume}} was deleted, or is only on another node.',
      'Put the file back, preferably on a shared storage, or remove it from the guest’s cloud-init settings.',
    ],
    zh: [
      '缺少 cloud-init 代码片段',
      '{{volume}} 已被删除，或仅存在于其他节点上。',
      '请放回该文件（最好放在共享存储上），或从客户机的 cloud-init 设置中移除。',
    ],
    repairs: [startWithoutSnippet],
    examples: ["volume 'local:snippets/u.yaml' does not exist"],
  },
]
