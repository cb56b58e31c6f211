import { memo } from 'react';
import { drawOperations, type OperationsInput } from '../../../draw/timeline/draw-operations.ts';
import { callsOf, type KnownCalls } from '../../../draw/timeline/operations.ts';
import { useGrown } from '../../ui/use-grown.ts';
import { ShapeLayer } from './shape-layer.tsx';

export const OperationLayer = memo(function OperationLayer(input: OperationsInput) {
  const calls = useGrown((before?: KnownCalls) => callsOf(input.trace, before));
  return <ShapeLayer shapes={drawOperations(input, calls)} />;
});
