/** The place of each kind's tab in PVE's address, after the object (pve-manager: www/manager6/StateProvider.js). */
const slots = { root: 8, node: 2 }

export const pveTabSuffix = (kind: keyof typeof slots, tab: string): string => `${':'.repeat(slots[kind])}=${tab}`
