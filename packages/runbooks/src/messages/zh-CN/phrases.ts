import { translationOf } from '@steward/messages'
import type { phrases as english } from '../en/phrases.ts'

export const phrases = translationOf<typeof english>()({
  either: '{{first}} 或 {{last}}',
  'noun.group_other': '群组',
  'noun.permission_other': '权限',
  'noun.role_other': '角色',
  'noun.api-token_other': 'API 令牌',
  'noun.user_other': '用户',
  'noun.backup-job_other': '备份作业',
  'noun.alias_other': '别名',
  'noun.ip-set_other': 'IP 集',
  'noun.security-group_other': '安全组',
  'noun.firewall-rule_other': '防火墙规则',
  'noun.ha-group_other': 'HA 群组',
  'noun.ha-resource_other': 'HA 资源',
  'noun.ha-rule_other': 'HA 规则',
  'noun.pool_other': '资源池',
  'noun.replication-job_other': '复制作业',
  'noun.storage_other': '存储',
})
