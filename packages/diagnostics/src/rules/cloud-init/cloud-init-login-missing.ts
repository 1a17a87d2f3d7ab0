import { editCloudInit, editOptions } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { cloudInitVmsOf, customSnippetsOf } from '../../helpers/cloud-init.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'

const mayAddAccount = (file = ''): boolean => file !== '' && !file.endsWith('/steward-guest-agent.yaml')

/** Cloud images have no password. Custom user data and vendor data may contain an account. */
export const cloudInitLoginMissing = defineRule({
  id: 'cloud-init-login-missing',
  area: 'cloud-init',
  severity: 'warning',
  causedBy: ['cloud-init'],
  needs: ['guests', 'guestConfigs'],
  impact: 'advice',
  fix: 'set-cloud-init-login',
  repairs: [editCloudInit, editOptions],
  learnMore: 'https://pve.proxmox.com/wiki/Cloud-Init_Support',
  check: (facts) =>
    cloudInitVmsOf(facts)
      .filter(({ config: { values } }) => !values['cipassword'] && !values['sshkeys'])
      .filter(({ config }) => !customSnippetsOf(config)['user'] && !mayAddAccount(customSnippetsOf(config)['vendor']))
      .map((item) => guestMatch(item, ['ciuser', 'cicustom', item.drive.key])),
})
