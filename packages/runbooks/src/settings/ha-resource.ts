import { revertibleKeys } from '@steward/pve-format'
import { defineResource } from '../resource/define-resource.ts'

export const haResource = defineResource({
  kind: 'ha',
  source: 'pve-ha-manager: src/PVE/API2/HA/Resources.pm',
  noun: { en: 'HA resource', plural: 'HA resources', 'zh-CN': 'HA 资源' },
  path: '/cluster/ha/resources',
  entryPath: '/cluster/ha/resources/{sid}',
  idKey: 'sid',
  defaults: { state: 'started', failback: '1', max_relocate: '1', max_restart: '1' },
  digestFrom: 'list',
  privilege: { privilege: 'Sys.Console', on: '/' },
  revert: { keys: [...revertibleKeys.ha], addsAndRemoves: true },
})
