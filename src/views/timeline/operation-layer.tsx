import { memo } from 'react';
import { useGrown } from '../ui/use-grown.ts';
import { drawOperations, type OperationsInput } from './draw-operations.ts';
import { callsOf, type KnownCalls } from './operations.ts';
import { ShapeLayer } from './shape-layer.tsx';

export const OperationLayer = memo(function OperationLayer(input: OperationsInput) {
  const calls = useGrown((before?: KnownCalls) => callsOf(input.trace, before));
  return <ShapeLayer shapes={drawOperations(input, calls)} />;
});
