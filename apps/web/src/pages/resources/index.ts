export { ResourceHead } from './ResourceHead.tsx'
export { ResourceList, ResourceLists } from './ResourceList.tsx'
export { Row, RowState } from './Row.tsx'
export { useRowControls } from './use-row-controls.tsx'
