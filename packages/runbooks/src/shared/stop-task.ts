import { pveAct, type PveAct } from '../acts.ts'

export const stopTaskAct = (node: string, upid: string): PveAct =>
  pveAct('DELETE /nodes/{node}/tasks/{upid}', {
    path: { node, upid },
    shell: ['pvesh', 'delete', `/nodes/${node}/tasks/${upid}`],
  })
