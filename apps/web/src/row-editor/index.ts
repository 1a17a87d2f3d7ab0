export { BeforeAndAfter } from '../runs/index.ts'
export { EditorFrame, useEditorControls } from './EditorFrame.tsx'
export { RowPlan } from './RowPlan.tsx'
