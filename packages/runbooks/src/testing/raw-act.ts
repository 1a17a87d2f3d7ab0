import { pveAct, type PveAct } from '../acts.ts'

/** A call that is not checked against PVE's schema. */
export const rawAct = (method: PveAct['method'], path: PveAct['path'], more: Partial<PveAct> = {}): PveAct => ({
  ...pveAct('PUT /pools', {}),
  method,
  path,
  ...more,
})
