export { BeforeAndAfter } from './BeforeAndAfter.tsx'
export { EditorFrame, useEditorControls } from './EditorFrame.tsx'
export { RowPlan } from './RowPlan.tsx'
