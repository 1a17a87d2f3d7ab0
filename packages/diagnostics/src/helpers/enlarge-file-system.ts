import { plan } from '@steward/causes/repairs'

export const enlargeFileSystem = plan(['Enlarge disk', '扩大磁盘'], 'guest-grow-filesystem', ({ vmid, values }) => ({
  vmid,
  mount: String(values['mount'] ?? '/'),
}))
