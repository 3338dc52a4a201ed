"""Trials on nodes with their own kernels. lab/trials/own-kernels starts them."""
