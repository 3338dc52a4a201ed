"""Operations that take time, on the nodes of the lab."""
