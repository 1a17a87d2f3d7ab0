export { EditorFrame } from './EditorFrame.tsx'
export { RowPlan } from './RowPlan.tsx'
